"use client";
import { Button } from "@mantine/core";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { toCopyBadge } from "#app/_ui/status/copy-state.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { CopyCoverage } from "#core/backup/destinations/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatDatacenterOrUploads } from "../_lib/datacenter-name.ts";
import { retryCopies } from "../actions.ts";
import css from "./destinations.module.css";

type Props = { coverage: CopyCoverage; mayManage: boolean };

/** Only the copies with problems. */
export function CopyProblemsPanel({ coverage, mayManage }: Props) {
  const { troubles, destinations } = coverage;
  const retry = useActionAndRefresh((id: string) => retryCopies({ id }));
  return (
    <Panel>
      <PanelHeader title="Copies with problems" />
      {retry.isError && (
        <PanelBody>
          <ErrorNote title="Could not retry the copies." error={retry.error} />
        </PanelBody>
      )}
      <ul className={`lines ${css.list}`} aria-label="Copies with problems">
        {troubles.map((problem) => (
          <li key={`${problem.destinationId}/${problem.clusterName}/${problem.datacenter}/${problem.state}`}>
            <StateText state={toCopyBadge(problem.state).name} word={toCopyBadge(problem.state).word} />
            <div className="grow">
              <b className="med">{formatDatacenterOrUploads({ ...problem, clusterId: null })}</b>{" "}
              {problem.copies > 1 && `${formatCountWithNoun(problem.copies, "snapshot")}, latest `}
              <Time at={problem.takenAt} as="short" />{" "}
              <span className="t3">
                in {destinations.find(({ id }) => id === problem.destinationId)?.name},{" "}
                {formatBytes(problem.bytes)}
              </span>
              <small className="t3">
                {problem.text}{" "}
                {problem.nextTryAt !== null && (
                  <>
                    Next attempt: <Time at={problem.nextTryAt} as="short" />.
                  </>
                )}
              </small>
            </div>
            {mayManage && (
              <Button
                size="xs"
                loading={retry.isPending && retry.variables === problem.destinationId}
                onClick={() => retry.mutate(problem.destinationId)}
              >
                Try now
              </Button>
            )}
          </li>
        ))}
      </ul>
    </Panel>
  );
}
