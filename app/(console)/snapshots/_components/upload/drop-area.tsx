"use client";

import { IconUpload } from "@tabler/icons-react";
import { useEffect, useState } from "react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useReturnFocus } from "#app/_ui/dialogs/use-return-focus.ts";
import { addFilesAndOpenDialog, closeUploadDialog, useUploads } from "../../_lib/upload-store.ts";
import classes from "./upload.module.css";

const UploadDialog = lazyDialog(() => import("./upload-dialog.tsx"), "UploadDialog");

/** Accepts files dropped anywhere on the page and opens the upload dialog. */
export function DropArea() {
  const { opened } = useUploads();
  const [wanted, setWanted] = useState(false);
  const can = useCan("snapshot.upload");
  const isDraggedOver = useFileDrop(can.allowed);
  useReturnFocus(opened);
  if (opened && !wanted) setWanted(true);
  return (
    <>
      {isDraggedOver && (
        <div className={classes.over} aria-hidden>
          <span>
            <IconUpload size={20} />
            Drop archives to upload
          </span>
        </div>
      )}
      {wanted && <UploadDialog opened={opened} onClose={closeUploadDialog} />}
    </>
  );
}

function addDroppedFiles({ files, items }: DataTransfer): void {
  const entries = [...items].map((item) => item.webkitGetAsEntry());
  const folderNames = entries
    .filter((entry) => entry != null)
    .filter((entry) => entry.isDirectory)
    .map((entry) => entry.name);
  addFilesAndOpenDialog([...files], folderNames);
}

/** Whether files are being dragged over the window. Also stops the browser from opening dropped files. */
function useFileDrop(allowed: boolean): boolean {
  const [isDraggedOver, setDraggedOver] = useState(false);
  useEffect(() => {
    // Every element on the way sends enter and leave events; the depth shows when the pointer leaves the window.
    let depth = 0;
    const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files") === true;
    const setDragDepth = (next: number) => {
      depth = Math.max(0, next);
      setDraggedOver(depth > 0 && allowed);
    };
    const onEnter = (event: DragEvent) => hasFiles(event) && setDragDepth(depth + 1);
    const onLeave = (event: DragEvent) => hasFiles(event) && setDragDepth(depth - 1);
    const onOver = (event: DragEvent) => hasFiles(event) && event.preventDefault();
    const onDrop = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setDragDepth(0);
      if (allowed && event.dataTransfer !== null) addDroppedFiles(event.dataTransfer);
    };
    const pairs = [
      ["dragenter", onEnter],
      ["dragleave", onLeave],
      ["dragover", onOver],
      ["drop", onDrop],
    ] as const;
    for (const [name, handler] of pairs) window.addEventListener(name, handler as EventListener);
    return () => {
      for (const [name, handler] of pairs) window.removeEventListener(name, handler as EventListener);
    };
  }, [allowed]);
  return isDraggedOver;
}
