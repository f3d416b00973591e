# Rails finds the root of the application by this file.
