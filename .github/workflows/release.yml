name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
  # For an existing tag: choose it under "Use workflow from".
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    # Naming the shell turns on pipefail.
    shell: bash

jobs:
  all:
    name: All tests
    uses: ./.github/workflows/suite.yml
    with:
      suite: all
      parts: "[1, 2, 3, 4, 5, 6]"

  long:
    name: Long tests
    uses: ./.github/workflows/suite.yml
    with:
      suite: long
      parts: "[1, 2]"

  build:
    name: Package and image for ${{ matrix.arch }}
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, arch: x64 }
          - { os: ubuntu-24.04-arm, arch: arm64 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      ARCH: ${{ matrix.arch }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Check that the tag is the version of the package
        run: test "$GITHUB_REF" = "refs/tags/v$(node --print 'require("./package.json").version')"
      - run: npm run release
      - name: Check that the package starts
        run: |
          npm install --global --offline --prefix "$RUNNER_TEMP/installed" ./release/snapkeep-*.tgz
          SNAPKEEP_DATA="$RUNNER_TEMP/data" SNAPKEEP_SETUP_TOKEN=file "$RUNNER_TEMP/installed/bin/snapkeep" serve &
          trap 'kill $!' EXIT
          for path in readyz setup manual/install; do
            curl --fail --silent --show-error --retry 30 --retry-delay 2 --retry-all-errors --output /dev/null \
              "http://127.0.0.1:8680/$path"
          done
      # Consul's license is not Snapkeep's, so the published image leaves it out.
      - name: Build the image, and check that it starts
        run: |
          docker build --file deploy/container/Containerfile --target without-consul --tag "snapkeep:$ARCH" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" release
          docker run --detach --name snapkeep --read-only --tmpfs /tmp --cap-drop ALL --publish 127.0.0.1:8681:8680 "snapkeep:$ARCH"
          trap 'docker logs snapkeep' EXIT
          curl --fail --silent --show-error --retry 30 --retry-delay 2 --retry-all-errors http://127.0.0.1:8681/readyz
          docker save --output "image-$ARCH.tar" "snapkeep:$ARCH"
      - name: Name the files after their platform
        run: |
          name="snapkeep-${GITHUB_REF_NAME#v}"
          mkdir files
          cp "release/$name.tgz" "files/$name-linux-$ARCH.tgz"
          cp "release/$name.cdx.json" "files/$name-linux-$ARCH.cdx.json"
          # The standalone command is the same on every platform.
          if [ "$ARCH" = x64 ]; then cp "release/$name.mjs" files/; fi
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.arch }}
          path: |
            files
            image-*.tar
          if-no-files-found: error
          retention-days: 7

  # Only this job can write, and it runs no code of the dependencies.
  publish:
    name: Publish
    needs: [all, long, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
      - name: Write the checksums
        working-directory: files
        run: sha256sum snapkeep-* > SHA256SUMS
      - name: Push the image
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          for arch in x64 arm64; do
            docker load --input "image-$arch.tar"
            docker tag "snapkeep:$arch" "$image-$arch"
            docker push "$image-$arch"
          done
          docker buildx imagetools create --tag "$image" "$image-x64" "$image-arm64"
          echo "IMAGE=$image" >> "$GITHUB_ENV"
      - name: Create the release
        run: |
          source="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME"
          cat > notes.md <<NOTES
          Read [what has changed]($source/CHANGELOG.md), and how to [install]($source/docs/install.md) or [upgrade]($source/docs/upgrade.md).

          The image is \`$IMAGE\`. For restore drills, [add Consul to it]($source/docs/install.md#consul-for-drills).
          NOTES
          gh release create "$GITHUB_REF_NAME" files/* --verify-tag --title "Snapkeep ${GITHUB_REF_NAME#v}" --notes-file notes.md
