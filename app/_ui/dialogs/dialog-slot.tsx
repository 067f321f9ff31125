import { Fragment, type ReactNode } from "react";
import type { DialogProps } from "./action-dialog.tsx";
import type { DialogController } from "./use-dialog.ts";

type Props<T> = {
  dialog: DialogController<T>;
  children: (common: DialogProps, what: T) => ReactNode;
};

/** Mounts a dialog again for every opening, so drafts and secrets don't survive. */
export function DialogSlot<T>({ dialog: { shown, close }, children }: Props<T>) {
  if (shown === null) return null;
  return (
    <Fragment key={shown.times}>{children({ opened: shown.opened, onClose: close }, shown.what)}</Fragment>
  );
}
