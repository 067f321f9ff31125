"use client";
import {
  Button,
  Drawer,
  type MantineColorScheme,
  SegmentedControl,
  useMantineColorScheme,
} from "@mantine/core";
import { IconBook, IconUserCircle } from "@tabler/icons-react";
import { useTransition } from "react";
import { useViewer } from "#app/_client/session/use-viewer.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import type { DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { signOutAndReload } from "#app/sign-in/index.ts";
import { foldersArea, navigationAreas, settingsAreas } from "./areas.ts";
import { colorSchemeOptions } from "./color-schemes.ts";
import { DatacentersInTrouble } from "./datacenters-in-trouble.tsx";
import css from "./more-sheet.module.css";
import { VersionNote } from "./version.tsx";

type Props = DialogProps;

/** The parts of the sidebar that don't fit into the phone's tabs. */
export function MoreSheet({ opened, onClose }: Props) {
  const viewer = useViewer();
  const folderAreas = viewer.grants.some(({ role }) => role === "folder") ? [foldersArea] : [];
  const [leaving, startLeaving] = useTransition();
  return (
    <Drawer
      opened={opened}
      onClose={onClose}
      position="bottom"
      size="auto"
      title="More"
      classNames={{ content: css.content ?? "" }}
    >
      <div className={css.sheet}>
        <DatacentersInTrouble onChoose={onClose} />
        <nav aria-label="More pages">
          {[...navigationAreas.filter((area) => area.underMore), ...folderAreas, ...settingsAreas].map(
            (area) => (
              <Link key={area.href} href={area.href} className={css.line} onClick={onClose}>
                <area.icon aria-hidden />
                {area.name}
              </Link>
            ),
          )}
          <a href="/manual" className={css.line}>
            <IconBook aria-hidden />
            Docs
          </a>
        </nav>
        <ThemeChoice />
        <div className="row between">
          <Link href="/account" className={`${css.line} grow`} onClick={onClose}>
            <IconUserCircle aria-hidden />
            <span className="grow trunc">
              <span className="med">{viewer.name}</span>{" "}
              <span className="t3">{viewer.role}, your account</span>
            </span>
          </Link>
          <Button loading={leaving} onClick={() => startLeaving(signOutAndReload)}>
            Sign out
          </Button>
        </div>
        <VersionNote />
      </div>
    </Drawer>
  );
}

function ThemeChoice() {
  const { colorScheme, setColorScheme } = useMantineColorScheme();
  return (
    <SegmentedControl
      fullWidth
      aria-label="Theme"
      data={[...colorSchemeOptions]}
      value={colorScheme}
      onChange={(value) => setColorScheme(value as MantineColorScheme)}
    />
  );
}
