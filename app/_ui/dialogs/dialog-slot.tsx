import { Fragment, type ReactNode, Suspense } from "react";
import type { DialogController } from "./use-dialog.ts";

type Props<T> = {
  dialog: DialogController<T>;
  children: (common: { opened: boolean; onClose: () => void }, what: T) => ReactNode;
};

/**
 * Renders a dialog that is loaded on demand. It is mounted again for every opening, so drafts and secrets don't
 * survive.
 */
export function DialogSlot<T>({ dialog: { shown, close }, children }: Props<T>) {
  return (
    <Suspense>
      {shown !== null && (
        <Fragment key={shown.times}>
          {children({ opened: shown.opened, onClose: close }, shown.what)}
        </Fragment>
      )}
    </Suspense>
  );
}
