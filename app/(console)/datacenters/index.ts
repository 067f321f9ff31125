export { FolderHistoryPanel } from "./_components/folder/folder-history.tsx";
export { keyChangeSymbols } from "./_components/folder/step-changes.tsx";
export { TryIt } from "./_components/try-it.tsx";
