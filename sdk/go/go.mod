module whitewater

go 1.21
