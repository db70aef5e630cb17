module conformance

go 1.21

require whitewater v0.0.0

replace whitewater => ../../../../sdk/go
