"use client";

import { Switch } from "@mantine/core";

type Props = { description: string; isOn: boolean; onChange: (isOn: boolean) => void };

export function SafetySwitch({ description, isOn, onChange }: Props) {
  return (
    <Switch
      label={<b className="med">Take a safety snapshot first</b>}
      description={description}
      checked={isOn}
      onChange={(event) => onChange(event.currentTarget.checked)}
    />
  );
}
