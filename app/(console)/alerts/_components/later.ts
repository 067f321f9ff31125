import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";

export const ChannelDialog = lazyDialog(() => import("./channel-dialog.tsx"), "ChannelDialog");
export const SilenceDialog = lazyDialog(() => import("./silence-dialog.tsx"), "SilenceDialog");
