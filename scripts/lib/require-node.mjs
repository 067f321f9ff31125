// Every script and every bundled program starts with this, so that an older Node can't fail halfway through a restore.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Snapkeep needs Node 26 or later, but this is Node ${process.versions.node}.`);
  process.exit(2);
}
