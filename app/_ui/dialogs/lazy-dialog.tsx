"use client";
import { Modal } from "@mantine/core";
import type { ComponentType } from "react";
import { defineOnDemand, missingCodeHelp, useOnDemand } from "#app/_client/browser/use-on-demand.ts";
import { RetryOrReload } from "../controls/retry-or-reload.tsx";
import { ModalFooter } from "./modal-footer.tsx";

/** A dialog without `opened` is open for as long as it is rendered. */
type LazyDialogProps = { opened?: boolean; onClose: () => void };

/** A dialog whose code is loaded when it is first opened. If that fails, a small dialog says so in its place. */
export function lazyDialog<Name extends string, Props extends LazyDialogProps>(
  load: () => Promise<Record<Name, ComponentType<Props>>>,
  exportName: Name,
) {
  const dialog = defineOnDemand<ComponentType<Props>>(async () => (await load())[exportName]);
  // biome-ignore lint/correctness/noComponentHookFactories: like `lazy`, it is called once, at the top of a module
  return function LazyDialog(props: Props) {
    const { code: Dialog, hasFailed, ...attempt } = useOnDemand(dialog, props.opened);
    if (Dialog !== null) return <Dialog {...props} />;
    if (!hasFailed) return null;
    return (
      <Modal opened onClose={props.onClose} title="Could not open this dialog" size={420}>
        <p className="t2">{missingCodeHelp}</p>
        <ModalFooter>
          <RetryOrReload {...attempt} />
        </ModalFooter>
      </Modal>
    );
  };
}
