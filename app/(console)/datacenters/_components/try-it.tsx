"use client";

import { Button } from "@mantine/core";
import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { useStored } from "#app/_client/use-stored.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { CliStrip } from "#app/_ui/layout/cli-strip.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { Datacenter } from "#core/kernel/permission.ts";
import { datacenterHref } from "#core/platform/clusters/names.ts";
import { openUpload } from "../../snapshots/index.ts";
import css from "./try-it.module.css";

/**
 * Things to try in the demo. Once closed, it stays closed in this browser.
 * @param demo the commands of `SNAPKEEP_DEMO`
 */
export function TryIt({ demo, dc }: { demo: string; dc: Datacenter }) {
  const [isClosed, close] = useStored("snapkeep.try-it-closed", (stored) => stored === true);
  if (isClosed) return null;
  const [deleteCommand = "", saveCommand = "", stopCommand = ""] = demo.split("\n");
  return (
    <Panel aria-label="Try it">
      <PanelHeader
        title="Try it"
        sub="This demo runs its own Consul servers."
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
              <b className="med">Delete a KV folder</b>{" "}
              <span className="t2">with this command. Snapkeep then reports the missing keys.</span>
            </p>
            <CliStrip command={deleteCommand} label="Copy the command that deletes a folder" />
          </li>
          <li>
            <p>
              <b className="med">Restore the deleted keys</b>{" "}
              <span className="t2">
                from the{" "}
                <Link className="link" href={datacenterHref(dc)}>
                  {datacenterLabel(dc)}
                </Link>{" "}
                page, or restore a whole snapshot from the{" "}
                <Link className="link" href="/snapshots">
                  history
                </Link>
                . A restore{" "}
                <Link className="link" href="/drills">
                  drill
                </Link>{" "}
                has already passed.
              </span>
            </p>
          </li>
          <li>
            <p>
              <b className="med">Save a snapshot with curl</b>{" "}
              <span className="t2">
                and{" "}
                <Link className="link" href="/snapshots" onClick={openUpload}>
                  upload it
                </Link>
                . The upload appears in the{" "}
                <Link className="link" href="/audit">
                  audit log
                </Link>
                .
              </span>
            </p>
            <CliStrip command={saveCommand} label="Copy the command that saves an archive" />
          </li>
          <li>
            <p>
              <b className="med">Stop two of the three servers</b>{" "}
              <span className="t2">to see what happens without quorum.</span>
            </p>
            <CliStrip command={stopCommand} label="Copy the command that stops two servers" />
          </li>
        </ol>
      </PanelBody>
    </Panel>
  );
}
