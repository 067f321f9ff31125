export { AlertActionButton } from "./_components/alert-action-button.tsx";
export { ChannelDialog, SilenceDialog } from "./_components/later.ts";
export { SilenceButton } from "./_components/silence-button.tsx";
export { SilenceNotes } from "./_components/silence-notes.tsx";
export { silencesQuery } from "./queries.ts";
