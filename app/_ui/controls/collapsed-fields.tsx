"use client";

import { UnstyledButton } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { type ReactNode, Suspense, useState } from "react";
import css from "../layout/unfold.module.css";

type Props = {
  words: string;
  /** The height of the fields, reserved while their code loads. */
  heightPx: number;
  /** Opens them without a click. They stay open afterwards. */
  mustOpen?: boolean;
  /** Fields loaded on demand after the click. */
  children: ReactNode;
};

/** Hides the fields for ACL tokens, because the cluster's saved token is normally used. */
export function CollapsedFields({ words, heightPx, mustOpen = false, children }: Props) {
  const [opened, setOpened] = useState(false);
  if (mustOpen && !opened) setOpened(true);
  if (opened) return <Suspense fallback={<div style={{ height: heightPx }} />}>{children}</Suspense>;
  return (
    <UnstyledButton className={css.unfold} onClick={() => setOpened(true)}>
      <IconKey size={14} aria-hidden />
      {words}
    </UnstyledButton>
  );
}
