"use client";
import { Button } from "@mantine/core";
import type { ComponentProps, ReactNode } from "react";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import type { Target } from "../_lib/retention-draft.ts";
import css from "./schedules.module.css";

type Props = {
  title: string;
  badge?: ReactNode;
  actions?: ReactNode;
  /** The datacenter or cluster; null until the user has chosen. */
  target: Target | null;
  /** The reason if it can't be changed here. */
  fixed: string | null;
  /** The title for an error that belongs to no field. */
  failed: string;
  error: ComponentProps<typeof ErrorNote>["error"] | null | undefined;
  isSaving: boolean;
  onSave: (target: Target) => void;
  /** The two columns: fields and previews. */
  children: ReactNode;
};

/** The page around the fields of a schedule or of retention rules. */
export function FormFrame(props: Props) {
  const { title, badge, actions, target, fixed, failed, error, isSaving, onSave, children } = props;
  const submit = () => target !== null && onSave(target);
  return (
    <form
      className="stack"
      style={{ gap: 16 }}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <Crumbs items={[{ label: "Schedules", href: "/schedules" }, { label: title }]} />
      <PageHead
        title={title}
        badge={badge}
        actions={
          <>
            {actions}
            <Button component={Link} href="/schedules">
              Cancel
            </Button>
            <GuardedButton
              permission="schedule.manage"
              {...(target === null
                ? {}
                : { scopes: [{ clusterId: target.clusterId, datacenter: target.datacenter ?? null }] })}
              reason={fixed ?? (target === null ? "Select a datacenter" : null)}
              variant="primary"
              loading={isSaving}
              onClick={submit}
            >
              Save
            </GuardedButton>
          </>
        }
      />
      {fixed !== null && <Note title={fixed} />}
      {error !== null && error !== undefined && <ErrorNote title={failed} error={error} />}
      <div className={css.columns}>{children}</div>
    </form>
  );
}
