"use client";
import { NumberInput, type NumberInputProps } from "@mantine/core";
import { useRef, useState } from "react";
import { formatNumber } from "../text/format.ts";

type Props = Omit<NumberInputProps, "value" | "onChange" | "min" | "max"> & {
  value: number;
  min: number;
  max: number;
  onChange: (value: number) => void;
};

/**
 * A field for a count or a duration. While it is empty, a fraction or out of range, it shows an error, and `ActionForm`
 * isn't sent. It accepts a decimal point, because dropping that would turn 0.5 into 5.
 * The form then has the value from before the edit, and not the 3 that is left on the way from 30 to an empty field.
 */
export function WholeNumberInput({ value, min, max, onChange, error, ...props }: Props) {
  const valueBeforeEdit = useRef(value);
  const [invalid, setInvalid] = useState<{ typed: number | string; replaces: number } | null>(null);
  // Another control has set the value.
  if (invalid !== null && invalid.replaces !== value) setInvalid(null);

  function handleInput(typed: number | string): void {
    const isValid = /^\d+$/.test(String(typed)) && Number(typed) >= min && Number(typed) <= max;
    setInvalid(isValid ? null : { typed, replaces: valueBeforeEdit.current });
    onChange(isValid ? Number(typed) : valueBeforeEdit.current);
  }

  const isFraction = String(invalid?.typed).includes(".");
  const invalidText = isFraction
    ? "Enter a whole number"
    : `Enter ${formatNumber(min)} to ${formatNumber(max)}`;
  return (
    <NumberInput
      {...props}
      value={invalid?.typed ?? value}
      min={min}
      max={max}
      error={invalid === null ? error : invalidText}
      data-incomplete={invalid !== null || undefined}
      inputMode="numeric"
      clampBehavior="none"
      trimLeadingZeroesOnBlur={false}
      allowNegative={false}
      hideControls
      onFocus={() => {
        valueBeforeEdit.current = value;
      }}
      onChange={handleInput}
    />
  );
}
