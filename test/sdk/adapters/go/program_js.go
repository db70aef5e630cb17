package main

import "whitewater"

func main() { whitewater.Serve(library) }
