# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

# A tag such as 0.3.0 makes a release: wheel, Debian package, image, and what they are made of. All are
# signed by sigstore with the identity of this workflow, so there is no key to keep, lose or steal.
name: release

on:
  push:
    tags: ['[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

jobs:
  packages:
    runs-on: ubuntu-24.04        # as on robots: its Python is in the names of the packages
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - name: The tag is the version of the package
        run: grep -F "<version>$GITHUB_REF_NAME</version>" package.xml
      - uses: actions/setup-python@v5
        with:
          python-version: '3.12'
      - name: Wheel and Debian package
        run: |
          python -m pip wheel --no-deps --wheel-dir dist .
          python deploy/debian/build_package.py dist/*.whl --out dist
      - name: What it is made of, as CycloneDX
        run: |
          python -m venv installed
          installed/bin/pip install "$(ls dist/*.whl)[ros,bags,brokers,doors,oidc,opcua,planner,xacro]"
          pipx run --spec cyclonedx-bom==7.5.0 cyclonedx-py environment \
            --output-reproducible --of JSON -o dist/sbom.cdx.json installed/bin/python
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: dist
          if-no-files-found: error

  image:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
      id-token: write
    steps:
      - uses: actions/checkout@v4
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - name: Names, and the bytes that the base is today
        id: names
        run: |
          base=$(sed -n 's/^ARG PYTHON=//p' deploy/Dockerfile)
          digest=$(docker buildx imagetools inspect "$base" --format '{{.Manifest.Digest}}')
          {
            echo "image=ghcr.io/${GITHUB_REPOSITORY,,}"
            echo "base=$base@$digest"
          } >> "$GITHUB_OUTPUT"
      - uses: docker/build-push-action@v6
        id: build
        with:
          context: .
          file: deploy/Dockerfile
          build-args: PYTHON=${{ steps.names.outputs.base }}
          tags: ${{ steps.names.outputs.image }}:${{ github.ref_name }}
          push: true
          provenance: mode=max     # names the base with its digest
          sbom: true
      - uses: sigstore/cosign-installer@v3
      - name: Sign
        env:
          IMAGE: ${{ steps.names.outputs.image }}@${{ steps.build.outputs.digest }}
        run: cosign sign --yes "$IMAGE"

  publish:
    needs: [packages, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
      id-token: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: dist
          path: dist
      - name: Sign
        run: pipx run --spec sigstore==4.5.1 sigstore sign dist/*
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh release create "$GITHUB_REF_NAME" dist/* --repo "$GITHUB_REPOSITORY" --verify-tag
          --title "$GITHUB_REF_NAME" --notes "What changed: CHANGELOG.rst"
