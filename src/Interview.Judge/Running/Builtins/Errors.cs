using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Python's exceptions; their classes are in Library/builtins.py.</summary>
internal static class Errors
{
    public static Value NewError(this Machine m, string name, Value argument)
    {
        var error = m.New(m.AsClass(m.Modules.GetIntrinsic(m.Pool.Text(name))));
        m.SetOwn(error, m.Names.Args, m.NewTuple(argument));
        return error;
    }

    public static PythonException Error(this Machine m, string name, string message) =>
        new(m.NewError(name, m.Pool.Text(message)));

    public static PythonException TypeError(this Machine m, string message) => m.Error("TypeError", message);

    public static PythonException ValueError(this Machine m, string message) => m.Error("ValueError", message);

    /// <summary>The innermost line that is running outside the library.</summary>
    public static Place? GetCurrentPlace(this Machine m) =>
        m.GetCallStack().Where(call => call.Code.Author != Author.Library).Select(call => (Place?)call.Place)
            .FirstOrDefault();

    /// <summary>Records the current line in an exception. Returns false if it was raised before.</summary>
    public static bool RecordPlace(this Machine m, Value error)
    {
        if (m.GetOwn(error, m.Names.Place).IsSet)
        {
            return false;
        }

        var place = m.GetCurrentPlace() ?? default;
        m.Budget.Spend(30);

        // The sign tells the files apart: the check's lines are negative.
        m.SetOwn(error, m.Names.Place, Value.Small(place.Source == Source.Check ? -place.Line : place.Line));
        return true;
    }

    public static PythonError ToFailure(this Machine m, Value error)
    {
        var line = m.GetOwn(error, m.Names.Place).Payload;
        var source = line < 0 ? Source.Check : Source.Code;
        Place? place = line == 0 ? null : new(source, Math.Abs(line));
        return new(m.GetClass(error).Name, m.GetMessage(error, Printing.Describe), place);
    }

    /// <summary>Returns an exception's <c>str</c>, using a callback to format non-string values.</summary>
    public static string GetMessage(this Machine m, Value error, Func<Machine, Value, string> write)
    {
        var args = m.GetOwn(error, m.Names.Args).Or(Value.None);
        if (m.Heap.GetKind(args) != Kind.Tuple)
        {
            return "";
        }

        return m.Materialize(args) switch
        {
            [] => "",

            // As in Python, a KeyError shows its key in quotes.
            [{ Tag: Tag.Text } text] when m.GetClass(error).Name != "KeyError" => m.ToText(text),
            [var only] => write(m, only),
            _ => write(m, args),
        };
    }
}
