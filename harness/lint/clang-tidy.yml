# Few checks, each of a mistake that costs something and is seldom seen where there is none. An accepted finding has
# `// NOLINT(name): why` on its line.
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
  clang-analyzer-security.insecureAPI.rand,
  bugprone-infinite-loop,
  bugprone-misplaced-widening-cast,
  bugprone-signal-handler,
  bugprone-suspicious-*,
  bugprone-too-small-loop-variable,
  bugprone-unused-return-value,
  misc-redundant-expression
WarningsAsErrors: '*'
# Going through a function ends after this many states. A tenth of what is usual takes a fifth of the time, and missed
# nothing when calls of free() were taken out of functions to see which are noticed.
ExtraArgs: ['-Xclang', '-analyzer-config', '-Xclang', 'max-nodes=20000', '-Wshadow']
