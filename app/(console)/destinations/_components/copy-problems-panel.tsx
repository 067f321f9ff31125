"use client";
import { Button } from "@mantine/core";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { toCopyBadge } from "#app/_ui/status/copy-state.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { CopyCoverage } from "#core/backup/destinations/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatDatacenterOrUploads } from "../_lib/datacenter-name.ts";
import css from "./destinations.module.css";
import { useRetryCopies } from "./off-host-summary.tsx";

type Props = { coverage: CopyCoverage; mayManage: boolean };

/** Only the copies with problems. A link leads to all others. */
export function CopyProblemsPanel({ coverage, mayManage }: Props) {
  const { troubles, destinations } = coverage;
  const retry = useRetryCopies();
  return (
    <Panel>
      <PanelHeader
        title="Copies with problems"
        actions={
          <Button size="xs" variant="ghost" component={Link} href="/destinations/copies">
            All copies
          </Button>
        }
      />
      {retry.isError && (
        <PanelBody>
          <ErrorNote title="Could not retry the copies." error={retry.error} />
        </PanelBody>
      )}
      {troubles.length === 0 && <PanelBody className="t2">{describeNoProblems(coverage)}</PanelBody>}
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

/** The state of copies in a destination on hold is unknown. */
function describeNoProblems({ datacenters, destinations }: CopyCoverage): string {
  const onHoldIds = new Set(
    datacenters.flatMap(({ copies }) =>
      copies.filter(({ state }) => state === "held").map(({ destinationId }) => destinationId),
    ),
  );
  const isMade = datacenters.some(({ copies }) => copies.some(({ latestAt }) => latestAt !== null));
  const names = destinations.filter(({ id }) => onHoldIds.has(id)).map(({ name }) => name);
  if (names.length > 0) return `Copies in ${names.join(", ")} can't be checked now.`;
  return isMade ? "No problems found with the existing copies." : "No copies yet.";
}
