"use client";

import { useQuery } from "@tanstack/react-query";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { copyState } from "#app/(console)/destinations/index.ts";
import { snapshotCopiesQuery } from "../../queries.ts";
import classes from "./detail.module.css";

export function CopiesPanel({ id }: { id: string }) {
  const { data, error, isPending } = useQuery(snapshotCopiesQuery(id));
  const copies = data?.rows ?? [];
  return (
    <Panel aria-label="Copies" aria-busy={isPending}>
      <PanelHeader
        title="Copies"
        actions={
          copies.length > 0 && (
            <Link className="link" href={`/destinations/copies?snapshot=${id}`}>
              Show copies
            </Link>
          )
        }
      />
      {data === undefined && error !== null && <ErrorNote title="Could not load its copies." error={error} />}
      {data?.rows.length === 0 && (
        <p className={classes.message}>Snapkeep knows of no copy in a destination.</p>
      )}
      <ul className="lines">
        {copies.map((copy) => (
          <li key={copy.id}>
            <span className="grow">
              {copy.destinationName} {copy.isElsewhere && <span className="t3">off-host</span>}
            </span>
            <StateText state={copyState(copy.state).name} word={copyState(copy.state).word} />
          </li>
        ))}
      </ul>
    </Panel>
  );
}
