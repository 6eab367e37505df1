using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>Why a thread has stopped running.</summary>
internal enum Halt
{
    None,

    /// <summary>The thread finished its step.</summary>
    Paused,

    /// <summary>The thread can't take the step yet, and its effects are discarded.</summary>
    Blocked,

    /// <summary>A crash simulated with <c>crash()</c>. It ends the thread, but isn't a failure.</summary>
    Crashed,

    /// <summary>An assert failed, or an exception wasn't caught.</summary>
    Failed,

    /// <summary>The check has returned.</summary>
    Finished,
}

/// <summary>The failed assertion or uncaught exception that ended a run.</summary>
/// <param name="Error">The class of the exception; empty for an assert.</param>
/// <param name="Message">Its message.</param>
/// <param name="Place">Where it was raised.</param>
internal sealed record PythonError(string Error, string Message, Place? Place);

/// <summary>Carries a Python exception through built-in C# code.</summary>
internal sealed class PythonException(Value error) : Exception
{
    public Value Error => error;
}

/// <summary>Unwinds built-in C# code when the thread halts inside a Python function that it called.</summary>
internal sealed class HaltedException() : Exception("The thread has halted.");

/// <summary>The program violated an assumption under which steps were merged, so the search starts over.</summary>
internal sealed class RestartException() : Exception("The search has to start over.");
