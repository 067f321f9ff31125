"use client";
import { Button } from "@mantine/core";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { Coverage } from "#core/backup/destinations/contract.ts";
import { pluralize } from "#core/kernel/words.ts";
import { copyState } from "../_lib/copy-words.ts";
import { datacenterName } from "../_lib/datacenter-name.ts";
import css from "./destinations.module.css";
import { useRetry } from "./loss-answer.tsx";

type Props = { coverage: Coverage; mayManage: boolean };

/** Only the copies with problems. A link leads to all others. */
export function CopyProblemsPanel({ coverage, mayManage }: Props) {
  const { troubles, destinations } = coverage;
  const retry = useRetry();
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
      {troubles.length === 0 && <PanelBody className="t2">{quietWords(coverage)}</PanelBody>}
      <ul className={`lines ${css.list}`} aria-label="Copies with problems">
        {troubles.map((one) => (
          <li key={`${one.destinationId}/${one.clusterName}/${one.datacenter}/${one.state}`}>
            <StateText state={copyState(one.state).name} word={copyState(one.state).word} />
            <div className="grow">
              <b className="med">{datacenterName({ ...one, clusterId: null })}</b>{" "}
              {one.copies > 1 && `${pluralize(one.copies, "snapshot")}, latest `}
              <Time at={one.takenAt} as="short" />{" "}
              <span className="t3">
                in {destinations.find(({ id }) => id === one.destinationId)?.name}, {formatBytes(one.bytes)}
              </span>
              <small className="t3">
                {one.text}{" "}
                {one.nextTryAt !== null && (
                  <>
                    Next attempt: <Time at={one.nextTryAt} as="short" />.
                  </>
                )}
              </small>
            </div>
            {mayManage && (
              <Button
                size="xs"
                loading={retry.isPending && retry.variables === one.destinationId}
                onClick={() => retry.mutate(one.destinationId)}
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
function quietWords({ datacenters, destinations }: Coverage): string {
  const held = new Set(
    datacenters.flatMap(({ copies }) =>
      copies.filter(({ state }) => state === "held").map(({ destinationId }) => destinationId),
    ),
  );
  const isMade = datacenters.some(({ copies }) => copies.some(({ latestAt }) => latestAt !== null));
  const names = destinations.filter(({ id }) => held.has(id)).map(({ name }) => name);
  if (names.length > 0) return `Copies in ${names.join(", ")} can't be checked now.`;
  return isMade ? "No problems found with the existing copies." : "No copies yet.";
}
