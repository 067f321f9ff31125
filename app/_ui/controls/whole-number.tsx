import { NumberInput, type NumberInputProps } from "@mantine/core";

type Props = Omit<NumberInputProps, "onChange"> & { onChange: (value: number) => void };

/** A field for a count or a duration. Ignores empty and incomplete input. */
export function WholeNumberInput({ onChange, ...props }: Props) {
  return (
    <NumberInput
      {...props}
      allowDecimal={false}
      hideControls
      onChange={(value) => typeof value === "number" && onChange(value)}
    />
  );
}
