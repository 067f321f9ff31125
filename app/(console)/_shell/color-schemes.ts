import type { MantineColorScheme } from "@mantine/core";

/** The themes for the user menu and the phone's More menu. */
export const colorSchemeOptions: readonly { value: MantineColorScheme; label: string }[] = [
  { value: "auto", label: "System" },
  { value: "light", label: "Light" },
  { value: "dark", label: "Dark" },
];
