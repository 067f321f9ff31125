"use client";
import { type MantineColorScheme, Menu, useMantineColorScheme } from "@mantine/core";
import { IconBook, IconKeyboard, IconLogout, IconUserCircle } from "@tabler/icons-react";
import { useTransition } from "react";
import { useViewer } from "#app/_client/session/use-viewer.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ChoiceItem } from "#app/_ui/popups/choice-item.tsx";
import popup from "#app/_ui/popups/popup.module.css";
import { signOutAndReload } from "#app/sign-in/index.ts";
import { hasOnlyFolders } from "#core/kernel/operations/permission.ts";
import { colorSchemeOptions } from "./color-schemes.ts";
import { openShortcuts } from "./shortcut-store.ts";
import { VersionNote } from "./version.tsx";

export function UserMenuItems() {
  const [leaving, startLeaving] = useTransition();
  const hasShortcuts = !hasOnlyFolders(useViewer());
  return (
    <>
      <Menu.Item component={Link} href="/account">
        <IconUserCircle aria-hidden />
        Your account
      </Menu.Item>
      <Menu.Divider role="separator" />
      <ThemeItems />
      <Menu.Divider role="separator" />
      <Menu.Item component="a" href="/manual" target="_blank" rel="noopener">
        <IconBook aria-hidden />
        Docs
      </Menu.Item>
      {hasShortcuts && (
        <Menu.Item onClick={() => openShortcuts()}>
          <IconKeyboard aria-hidden />
          Keyboard shortcuts<kbd className={popup.end}>?</kbd>
        </Menu.Item>
      )}
      <Menu.Item
        closeMenuOnClick={false}
        aria-disabled={leaving}
        onClick={() => !leaving && startLeaving(signOutAndReload)}
      >
        <IconLogout aria-hidden />
        Sign out
      </Menu.Item>
      <Menu.Divider role="separator" />
      <VersionNote />
    </>
  );
}

/** Keeps the menu open, so that the user sees the effect of a theme. */
function ThemeItems() {
  const { colorScheme, setColorScheme } = useMantineColorScheme();
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset may not stand in a menu
    <div role="group" aria-label="Theme">
      <Menu.Label aria-hidden>Theme</Menu.Label>
      {colorSchemeOptions.map(({ value, label }) => (
        <ChoiceItem
          key={value}
          checked={value === colorScheme}
          closeMenuOnClick={false}
          onClick={() => setColorScheme(value satisfies MantineColorScheme)}
        >
          {label}
        </ChoiceItem>
      ))}
    </div>
  );
}
