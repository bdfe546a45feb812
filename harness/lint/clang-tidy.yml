# Few checks, each of a mistake that costs something and is seldom seen where there is none. An accepted finding has
# `// NOLINT(name): why` on its line.
# The checks that are left out object to sound code, such as a failed open() whose descriptor makes the next call fail.
Checks: >
  -*,
  clang-diagnostic-implicit-function-declaration,
  clang-diagnostic-shadow,
  clang-analyzer-core.DivideZero,
  clang-analyzer-core.StackAddressEscape,
  clang-analyzer-core.UndefinedBinaryOperatorResult,
  clang-analyzer-core.VLASize,
  clang-analyzer-core.uninitialized.*,
  clang-analyzer-deadcode.*,
  clang-analyzer-unix.*,
  -clang-analyzer-unix.Chroot,
  -clang-analyzer-unix.Errno,
  -clang-analyzer-unix.StdCLibraryFunctions,
  -clang-analyzer-unix.Stream,
  clang-analyzer-security.insecureAPI.rand,
  bugprone-infinite-loop,
  bugprone-misplaced-widening-cast,
  bugprone-signal-handler,
  bugprone-suspicious-*,
  -bugprone-suspicious-realloc-usage,
  bugprone-too-small-loop-variable,
  bugprone-unused-return-value,
  misc-redundant-expression
CheckOptions: {bugprone-unused-return-value.AllowCastToVoid: true}
WarningsAsErrors: '*'
# Going through a function ends after this many states. A tenth of what is usual takes a fifth of the time, and missed
# nothing when calls of free() were taken out of functions to see which are noticed.
ExtraArgs: ['-Xclang', '-analyzer-config', '-Xclang', 'max-nodes=20000', '-Wshadow']
