export { FolderHistoryPanel } from "./_components/folder/folder-history.tsx";
export { ShortValueChange } from "./_components/folder/short-value-change.tsx";
export { keyChangeSymbols } from "./_components/folder/step-changes.tsx";
export { TryIt } from "./_components/try-it.tsx";
