export { selectionsMax } from "#core/restore/partial/names.ts";
export { PartialRestoreBar, PartialRestoreButton } from "./_components/later.tsx";
export type { InView } from "./_components/partial-restore-bar.tsx";
export { Tray } from "./_components/tray.tsx";
export { keyChoice, prefixOfPattern, recordChoice } from "./_lib/choices.ts";
export { chooseAll } from "./_lib/chosen-store.ts";
export { missingRecords } from "./_lib/missing-records.ts";
export { isRestorable } from "./_lib/restorable.ts";
