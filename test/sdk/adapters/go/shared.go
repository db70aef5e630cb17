//go:build !js

package main

import "whitewater"

func init() { whitewater.Export(library) }

func main() {}
