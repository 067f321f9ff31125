"use client";

import { Modal, type ModalProps } from "@mantine/core";
import type { ReactNode } from "react";
import { ActionForm, type ActionFormProps } from "./action-form.tsx";

/** What a `DialogSlot` passes to its dialog. */
export type DialogProps = { opened: boolean; onClose: () => void };

type FrameProps = DialogProps & {
  title: string;
  size?: number;
  children: ReactNode;
};

type FormDialogProps = Omit<FrameProps, "title"> &
  Pick<ModalProps, "title" | "fullScreen" | "yOffset" | "closeOnEscape">;

/** A dialog around forms. A click outside doesn't close it, so nothing typed is lost. Nothing does while its request is pending. */
export function FormDialog({ size = 480, onClose, ...frame }: FormDialogProps) {
  const closeUnlessPending = () => document.querySelector("form[data-pending]") === null && onClose();
  return <Modal {...frame} onClose={closeUnlessPending} size={size} closeOnClickOutside={false} />;
}

export type ActionDialogProps = ActionFormProps &
  FrameProps & {
    /** Replaces the form after the action, for example with a secret that is shown once. Escape doesn't close it. */
    result?: ReactNode;
  };

/** A dialog for one action, with a question or a form. */
export function ActionDialog({ opened, title, size, result, ...form }: ActionDialogProps) {
  return (
    <FormDialog opened={opened} onClose={form.onClose} title={title} size={size} closeOnEscape={!result}>
      {result ?? <ActionForm {...form} />}
    </FormDialog>
  );
}
