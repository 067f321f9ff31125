"use client";
import { SegmentedControl } from "@mantine/core";
import { useState } from "react";
import css from "./cli-strip.module.css";
import { CliStrip } from "./cli-strip.tsx";

export type CliCommand = { name: string; command: string };

type Props = { label?: string; commands: readonly CliCommand[] };

/** The same action with `snapkeep`, `consul` and `curl`. List only commands that work. */
export function CliTabs({ label = "Run from the command line", commands }: Props) {
  const [name, setName] = useState(commands[0]?.name ?? "");
  const activeCommand = commands.find((candidate) => candidate.name === name) ?? commands[0];
  if (activeCommand === undefined) return null;
  return (
    <div>
      <div className={css.head}>
        <span className="fs12 med">{label}</span>
        {commands.length > 1 && (
          <SegmentedControl
            size="xs"
            aria-label={label}
            value={activeCommand.name}
            onChange={setName}
            data={commands.map((candidate) => candidate.name)}
          />
        )}
      </div>
      <CliStrip command={activeCommand.command} label={`Copy ${activeCommand.name} command`} />
    </div>
  );
}
