"use client";

import { Button } from "@mantine/core";
import { IconBan, IconRestore, IconUsers } from "@tabler/icons-react";
import { useRouter } from "next/navigation";
import { useEffect, useRef } from "react";
import layout from "#app/_ui/restores/restore-page.module.css";
import { formatRestoreSentence } from "#app/_ui/restores/restore-text.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";

type Props = {
  facts: { id: string; takenAt: string };
  name: string;
  /** The datacenter that the restore copies, or null. */
  copied: string | null;
  asks: boolean;
  isBlocked: boolean;
  missing: string | null;
  pending: boolean;
  takesFocus: boolean;
  onRestore: () => void;
};

/** The button that starts the restore, and what it still needs. */
export function StartRestoreButtons({
  facts,
  name,
  copied,
  asks,
  isBlocked,
  missing,
  pending,
  takesFocus,
  onRestore,
}: Props) {
  const times = useTimeFormatters();
  const router = useRouter();
  const backButtonRef = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (takesFocus) backButtonRef.current?.focus({ preventScroll: true });
  }, [takesFocus]);
  // A page opened from a link has no history.
  const goBack = () => (window.history.length > 1 ? router.back() : router.push(`/snapshots/${facts.id}`));
  const Picture = isBlocked ? IconBan : asks ? IconUsers : IconRestore;
  const sentence =
    copied !== null
      ? `Replace ${name} with ${copied}`
      : formatRestoreSentence(name === "" ? "a datacenter" : name, facts.takenAt, times);
  return (
    <div className={layout.submit}>
      <Button
        size="md"
        fullWidth
        variant="danger"
        leftSection={<Picture aria-hidden />}
        disabled={missing !== null}
        loading={pending}
        aria-describedby="restore-missing"
        onClick={onRestore}
      >
        {asks ? "Request approval" : sentence}
      </Button>
      <div className="row">
        <span id="restore-missing" className="fs12 t3 grow" role="status">
          {missing ?? ""}
        </span>
        <Button ref={backButtonRef} size="xs" variant="ghost" onClick={goBack}>
          Back
        </Button>
      </div>
    </div>
  );
}
