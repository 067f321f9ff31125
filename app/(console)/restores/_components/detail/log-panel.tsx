"use client";

import { Button } from "@mantine/core";
import { IconCheck, IconCopy } from "@tabler/icons-react";
import { useCopyToClipboard } from "#app/_ui/controls/copy-button.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import { formatRestoreLog } from "../../_lib/log-text.ts";
import classes from "../restores.module.css";

type Props = { row: Pick<RestoreDetail, "log" | "logTotal"> };

/** Every step with its response, for a later investigation. */
export function LogPanel({ row }: Props) {
  if (row.log.length === 0) return null;
  const totalLinesText = formatCountWithNoun(row.logTotal, "line");
  return (
    <Panel>
      <PanelHeader
        title="Log"
        sub={
          row.log.length < row.logTotal
            ? `last ${formatNumber(row.log.length)} of ${totalLinesText}`
            : totalLinesText
        }
        actions={<CopyAll text={formatRestoreLog(row.log)} />}
      />
      <section
        className={`focus-inside ${classes.log}`}
        aria-label="Log lines"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reachable by the keyboard
        tabIndex={0}
      >
        <pre>{formatRestoreLog(row.log)}</pre>
      </section>
    </Panel>
  );
}

function CopyAll({ text }: { text: string }) {
  const [copied, copy] = useCopyToClipboard();
  return (
    <Button
      size="xs"
      variant="ghost"
      leftSection={copied ? <IconCheck size={14} aria-hidden /> : <IconCopy size={14} aria-hidden />}
      onClick={() => copy(text)}
    >
      Copy all
      <span className="sr-only" role="status">
        {copied ? "Copied" : ""}
      </span>
    </Button>
  );
}
