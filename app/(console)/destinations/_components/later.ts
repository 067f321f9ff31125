import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";

export const AddDestination = lazyDialog(() => import("./add-destination.tsx"), "AddDestination");
