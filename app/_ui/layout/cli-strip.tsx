"use client";
import { SegmentedControl } from "@mantine/core";
import { Fragment, useState } from "react";
import { CopyButton } from "../controls/copy-button.tsx";
import css from "./cli-strip.module.css";

/** A command with colored flags. Copying leaves out the prompt. */
export function CliStrip({ command, label = "Copy command" }: { command: string; label?: string }) {
  return (
    <div className={css.strip}>
      <pre>
        <span className={css.prompt} aria-hidden>
          ${" "}
        </span>
        {coloured(command)}
      </pre>
      <CopyButton text={command} label={label} />
    </div>
  );
}

export type CliCommand = { name: string; command: string };

type Props = { label?: string; commands: readonly CliCommand[] };

/** The same action with `snapkeep`, `consul` and `curl`. List only commands that work. */
export function CliTabs({ label = "Run from the command line", commands }: Props) {
  const [name, setName] = useState(commands[0]?.name ?? "");
  const shown = commands.find((candidate) => candidate.name === name) ?? commands[0];
  if (shown === undefined) return null;
  return (
    <div>
      <div className={css.head}>
        <span className="fs12 med">{label}</span>
        {commands.length > 1 && (
          <SegmentedControl
            size="xs"
            aria-label={label}
            value={shown.name}
            onChange={setName}
            data={commands.map((candidate) => candidate.name)}
          />
        )}
      </div>
      <CliStrip command={shown.command} label={`Copy ${shown.name} command`} />
    </div>
  );
}

/** Splits at flags, but not at a dash inside a word. */
function coloured(command: string) {
  return command.split(/((?<=^|\s)--?[A-Za-z][\w-]*)/).map((part, index) => {
    const key = `${index}-${part}`;
    return index % 2 === 1 ? (
      <span key={key} className="c-run">
        {part}
      </span>
    ) : (
      <Fragment key={key}>{part}</Fragment>
    );
  });
}
