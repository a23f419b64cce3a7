# Builds the packages, the archive and the images for a tag, and attaches them to a draft release.
# CONTRIBUTING.md has the steps before and after it.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

# Naming the shell turns on pipefail.
defaults:
  run:
    shell: bash

jobs:
  version:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - run: tools/dev/version "$GITHUB_REF_NAME"

  package:
    needs: version
    runs-on: ubuntu-24.04
    strategy:
      matrix:
        debian: [12, 13]
    container: debian:${{ matrix.debian }}
    steps:
      - name: Install Git, from which the package takes its version
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends git ca-certificates
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
      - run: tools/package deb
      - name: Name the package after its Debian release, and try it
        run: |
          name=failsim_${GITHUB_REF_NAME#v}
          mv "build/release/${name}_amd64.deb" "${name}_debian${{ matrix.debian }}_amd64.deb"
          apt-get install --yes --no-install-recommends ./failsim_*.deb
          failsim scenario run link-cut-in-move
      - uses: actions/upload-artifact@v4
        with:
          name: failsim-debian${{ matrix.debian }}
          path: failsim_*.deb
          if-no-files-found: error

  archive:
    needs: version
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: tools/package archive
      - uses: actions/upload-artifact@v4
        with:
          name: failsim-archive
          path: build/release/failsim-*.tar.gz
          if-no-files-found: error

  images:
    needs: package
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: failsim-debian12
          path: build/release
      - name: Build both images, and save them for `docker load`
        run: |
          version=${GITHUB_REF_NAME#v}
          docker build -f cmake/Containerfile -t failsim:latest -t "failsim:$version" build/release
          docker build -f cmake/Containerfile -t failsim:winrm -t "failsim:$version-winrm" --target winrm build/release
          docker save failsim:latest "failsim:$version" | gzip >"failsim-$version-image.tar.gz"
          docker save failsim:winrm "failsim:$version-winrm" | gzip >"failsim-$version-winrm-image.tar.gz"
      - uses: actions/upload-artifact@v4
        with:
          name: failsim-images
          path: failsim-*-image.tar.gz
          if-no-files-found: error

  draft:
    needs: [package, archive, images]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          pattern: failsim-*
          merge-multiple: true
          path: build/assets
      - run: sha256sum failsim* >SHA256SUMS
        working-directory: build/assets
      - name: Draft the release, with the newest entry of the changelog
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          sed '1,/^## /d; /^## /Q' CHANGELOG.md |
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file - build/assets/*
