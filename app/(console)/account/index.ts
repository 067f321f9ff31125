export { AddPasskeyDialog } from "./_components/add-passkey-dialog.tsx";
export { SetUpAppDialog } from "./_components/set-up-app-dialog.tsx";
export { accountQuery } from "./queries.ts";
