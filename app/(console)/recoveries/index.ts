export { selectionsMax } from "#core/recoveries/names.ts";
export { RecoveryBar, RecoveryButton } from "./_components/later.tsx";
export type { InView } from "./_components/recovery-bar.tsx";
export { Tray } from "./_components/tray.tsx";
export { keyChoice, prefixOfPattern, recordChoice } from "./_lib/choices.ts";
export { chooseAll } from "./_lib/chosen-store.ts";
export { missingRecords } from "./_lib/missing-records.ts";
export { isRecoverable } from "./_lib/recoverable.ts";
