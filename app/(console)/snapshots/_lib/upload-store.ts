import { createStore } from "#app/_client/store.ts";

type UploadPhase =
  "chosen" | "queued" | "asking" | "sending" | "checking" | "stored" | "refused" | "cancelled";

export type UploadItem = {
  key: string;
  file: File;
  phase: UploadPhase;
  sentBytes: number;
  bytesPerSecond: number | null;
  /** The reason if the upload failed. */
  message: string | null;
  requestId: string | null;
  /** The stored snapshot. */
  id: string | null;
  /** false: Snapkeep already had this archive, as the snapshot `id`. */
  isNew: boolean;
};

type UploadState = { opened: boolean; items: readonly UploadItem[] };

/* The state is outside React, so that uploads continue when the page changes. Reloading the tab cancels them, so the
   browser asks the user first. */
const uploads = createStore<UploadState>({ opened: false, items: [] });

export function patchUpload(key: string, change: Partial<UploadItem>): void {
  uploads.set({
    ...uploads.get(),
    items: uploads.get().items.map((item) => (item.key === key ? { ...item, ...change } : item)),
  });
}

export function isUploadInProgress(item: UploadItem): boolean {
  return (
    item.phase === "queued" ||
    item.phase === "asking" ||
    item.phase === "sending" ||
    item.phase === "checking"
  );
}

export function openUploadDialog(): void {
  // Finished uploads are removed when the dialog opens again.
  uploads.set({
    opened: true,
    items: uploads.get().items.some(isUploadInProgress)
      ? uploads.get().items
      : uploads.get().items.filter((item) => item.phase === "chosen"),
  });
}

export function closeUploadDialog(): void {
  uploads.set({ opened: false, items: uploads.get().items.filter((item) => item.phase !== "chosen") });
}

/** Whether the file is sent when the user starts the upload. */
export const isReadyToUpload = ({ phase, message }: UploadItem): boolean =>
  phase === "chosen" && message === null;

function explainUnsendableFile(file: File, folderNames: readonly string[]): string | null {
  if (folderNames.includes(file.name))
    return "This is a folder. Open it and drop its files, or use snapkeep import.";
  return file.size === 0 ? "The file is empty" : null;
}

/** @param folderNames a browser lists a dropped folder as a file that can't be read */
export function addFilesAndOpenDialog(files: readonly File[], folderNames: readonly string[] = []): void {
  const added = files.map(
    (file): UploadItem => ({
      key: `${file.name}-${file.size}-${Math.random().toString(36).slice(2)}`,
      file,
      phase: "chosen",
      sentBytes: 0,
      bytesPerSecond: null,
      message: explainUnsendableFile(file, folderNames),
      requestId: null,
      id: null,
      isNew: true,
    }),
  );
  uploads.set({ opened: true, items: [...uploads.get().items, ...added] });
}

/** Not a hook: for the runner, between two renders. */
export function getCurrentUploads(): readonly UploadItem[] {
  return uploads.get().items;
}

export const isUploadDialogOpen = (): boolean => uploads.get().opened;

/** Removes a file that hasn't been sent yet. */
export function removeUpload(key: string): void {
  uploads.set({ ...uploads.get(), items: uploads.get().items.filter((item) => item.key !== key) });
}

export function useUploads(): UploadState {
  return uploads.useValue((state) => state);
}
