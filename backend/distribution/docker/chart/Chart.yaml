apiVersion: v2
name: nextval
description: A Nextval cluster. See docs/operate/containers.md.
version: 0.10.0
appVersion: 0.10.0
