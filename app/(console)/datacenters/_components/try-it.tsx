"use client";

import { Button } from "@mantine/core";
import { useStored } from "#app/_client/use-stored.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { CliStrip } from "#app/_ui/layout/cli-strip.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { Datacenter } from "#core/kernel/permission.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import css from "./try-it.module.css";

/** The datacenter in which the demo tells its story. */
export const demoDatacenter = "dc1";

/**
 * Things to try in the demo. Once closed, it stays closed in this browser.
 * @param demo the two commands of `SNAPKEEP_DEMO`
 */
export function TryIt({ demo, dc }: { demo: string; dc: Datacenter }) {
  const [isClosed, close] = useStored("snapkeep.try-it-closed", (stored) => stored === true);
  if (isClosed) return null;
  const [deleteCommand = "", stopCommand = ""] = demo.split("\n");
  return (
    <Panel aria-label="Try it">
      <PanelHeader
        title="Try it"
        sub="this demo has its own Consul servers"
        actions={
          <Button size="xs" variant="ghost" onClick={() => close(true)}>
            Close
          </Button>
        }
      />
      <PanelBody>
        <ol className={css.steps}>
          <li>
            <p>
              <b className="med">Delete a folder</b>{" "}
              <span className="t2">in a terminal, and watch the headline.</span>
            </p>
            <CliStrip command={deleteCommand} label="Copy the command that deletes a folder" />
          </li>
          <li>
            <p>
              <b className="med">Restore it</b>{" "}
              <span className="t2">
                with the button beside the headline of{" "}
                <Link className="link" href={datacenterHref(dc)}>
                  {dc.datacenter}
                </Link>
                . Or pick a snapshot in the timeline, and restore everything. A{" "}
                <Link className="link" href="/drills">
                  drill
                </Link>{" "}
                has proven that it works.
              </span>
            </p>
          </li>
          <li>
            <p>
              <b className="med">Stop two of the three servers</b>{" "}
              <span className="t2">to lose the leader.</span>
            </p>
            <CliStrip command={stopCommand} label="Copy the command that stops two servers" />
          </li>
        </ol>
      </PanelBody>
    </Panel>
  );
}
