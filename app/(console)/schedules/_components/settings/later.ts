import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";

export const SettingsDialog = lazyDialog(() => import("./settings-dialog.tsx"), "SettingsDialog");
