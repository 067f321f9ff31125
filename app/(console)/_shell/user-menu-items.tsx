"use client";
import { type MantineColorScheme, useMantineColorScheme } from "@mantine/core";
import {
  type Icon,
  IconBook,
  IconCheck,
  IconKeyboard,
  IconLogout,
  IconUserCircle,
} from "@tabler/icons-react";
import { type ReactNode, useTransition } from "react";
import { Link } from "#app/_ui/controls/link.tsx";
import popup from "#app/_ui/popups/popup.module.css";
import { signOutAndReload } from "#app/sign-in/index.ts";
import { colorSchemeOptions } from "./color-schemes.ts";
import { openShortcuts } from "./shortcut-store.ts";
import { VersionNote } from "./version.tsx";

export function UserMenuItems({ close }: { close: () => void }) {
  const [leaving, startLeaving] = useTransition();
  const showShortcuts = () => {
    close();
    openShortcuts();
  };
  return (
    <>
      <Link href="/account" role="menuitem" className={popup.item} data-popup-item onClick={close}>
        <IconUserCircle aria-hidden />
        Your account
      </Link>
      <hr className={popup.rule} />
      <ThemeItems />
      <hr className={popup.rule} />
      <a
        href="/manual"
        target="_blank"
        rel="noopener"
        role="menuitem"
        className={popup.item}
        data-popup-item
        onClick={close}
      >
        <IconBook aria-hidden />
        Docs
      </a>
      <Item icon={IconKeyboard} onSelect={showShortcuts} end={<kbd className={popup.end}>?</kbd>}>
        Keyboard shortcuts
      </Item>
      <Item icon={IconLogout} off={leaving} onSelect={() => startLeaving(signOutAndReload)}>
        Sign out
      </Item>
      <hr className={popup.rule} />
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
      <p className={popup.note} aria-hidden>
        Theme
      </p>
      {colorSchemeOptions.map(({ value, label }) => (
        <button
          key={value}
          type="button"
          role="menuitemradio"
          aria-checked={value === colorScheme}
          className={popup.item}
          data-popup-item
          onClick={() => setColorScheme(value satisfies MantineColorScheme)}
        >
          {label}
          {value === colorScheme && <IconCheck size={14} className={popup.end} aria-hidden />}
        </button>
      ))}
    </div>
  );
}

type ItemProps = { icon: Icon; onSelect: () => void; off?: boolean; end?: ReactNode; children: ReactNode };

function Item({ icon: Picture, onSelect, off = false, end, children }: ItemProps) {
  return (
    <button
      type="button"
      role="menuitem"
      className={popup.item}
      data-popup-item
      aria-disabled={off}
      onClick={() => !off && onSelect()}
    >
      <Picture aria-hidden />
      {children}
      {end}
    </button>
  );
}
